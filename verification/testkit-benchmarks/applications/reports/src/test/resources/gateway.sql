create table parked (claim varchar(100) primary key);
create table claims (claim varchar(100) primary key);
