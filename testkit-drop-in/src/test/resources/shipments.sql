create table shipments (id serial, item text);
insert into shipments (item) values ('sample');
