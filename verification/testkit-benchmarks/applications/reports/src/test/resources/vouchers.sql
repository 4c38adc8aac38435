create table vouchers (code uuid primary key, customer varchar(100) not null);
