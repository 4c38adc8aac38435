"""confluent-kafka at work: numbers are copied exactly once, by a member of a group, while the group's coordinator dies.

Speaks with the test over standard input and output, one line at a time; ends with status 0 where all held.
"""

import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer

WAIT_SECONDS = 60
HALF = 100


def produce(servers, numbers):
    failures = []
    producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True})
    for number in numbers:
        producer.produce("numbers", str(number), on_delivery=lambda error, _: failures.append(error) if error else None)
    assert producer.flush(WAIT_SECONDS) == 0, "numbers were not acknowledged"
    assert not failures, failures


def member(servers, group, topic):
    consumer = Consumer(
        {
            "bootstrap.servers": servers,
            "group.id": group,
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
            "isolation.level": "read_committed",
        }
    )
    consumer.subscribe([topic])
    return consumer


def read(consumer, count):
    """Returns so many values, and fails where they do not come in time."""
    values = []
    deadline = time.monotonic() + WAIT_SECONDS
    while len(values) < count:
        assert time.monotonic() < deadline, "read only %s" % values
        for message in consumer.consume(count - len(values), 0.2):
            assert not message.error(), message.error()
            values.append(message.value())
    return values


def persist(operation, *arguments):
    """Does a step of a transaction again as long as the client says that this may help."""
    while True:
        try:
            return operation(*arguments)
        except KafkaException as failure:
            if not failure.args[0].retriable():
                raise


def copy(consumer, producer, count):
    values = read(consumer, count)
    for end in (producer.abort_transaction, producer.commit_transaction):
        producer.begin_transaction()
        for value in values:
            producer.produce("copies", value)
        positions = consumer.position(consumer.assignment())
        persist(producer.send_offsets_to_transaction, positions, consumer.consumer_group_metadata())
        persist(end)


def main(servers):
    produce(servers, range(HALF))
    copier = member(servers, "copiers", "numbers")
    producer = Producer({"bootstrap.servers": servers, "transactional.id": "copier"})
    persist(producer.init_transactions)
    copy(copier, producer, HALF)

    print("kill the coordinator", flush=True)
    sys.stdin.readline()

    produce(servers, range(HALF, 2 * HALF))
    copy(copier, producer, HALF)
    copier.close()

    reader = member(servers, "readers", "copies")
    assert sorted(map(int, read(reader, 2 * HALF))) == list(range(2 * HALF))
    reader.commit(asynchronous=False)
    assert not reader.consume(1, 0.5), "more copies than numbers"
    reader.close()
    print("done", flush=True)


main(sys.argv[1])
