create table signups (name varchar(100) primary key, done boolean not null default false);
create table accounts (name varchar(100) not null);
