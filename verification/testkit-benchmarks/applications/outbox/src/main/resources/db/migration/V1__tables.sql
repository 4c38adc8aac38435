create table shipment (item varchar(100) primary key);
create table outbox (id bigint primary key, item varchar(100) not null, is_sent boolean not null);
create sequence outbox_seq increment by 50;
