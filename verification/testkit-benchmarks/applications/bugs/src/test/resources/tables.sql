create table orders (item varchar(100) primary key);
create table invoices (item varchar(100) not null);
