create table if not exists purchase (item varchar(40) primary key, status varchar(20) not null);
