create table history (reading varchar(100) primary key);
