create table patients (name varchar(100) primary key);
