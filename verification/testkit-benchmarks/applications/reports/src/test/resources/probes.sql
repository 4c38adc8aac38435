create table probes (name varchar(100) primary key);
