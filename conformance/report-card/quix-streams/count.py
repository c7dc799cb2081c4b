"""A Quix Streams application that counts the records in `clicks` by key, exactly once.

count.py BOOTSTRAP STATE_FOLDER
"""
import sys

from quixstreams import Application

bootstrap, state_folder = sys.argv[1:]
app = Application(
    broker_address=bootstrap,
    consumer_group="counter",
    auto_offset_reset="earliest",
    processing_guarantee="exactly-once",
    commit_interval=0.5,
    state_dir=state_folder,
    consumer_extra_config={"session.timeout.ms": 6000},
)


def count(_value, state):
    state.set("count", state.get("count", 0) + 1)
    return str(state.get("count"))


clicks = app.dataframe(app.topic("clicks", value_deserializer="str"))
clicks.apply(count, stateful=True).to_topic(app.topic("click-counts", value_serializer="str"))
app.run()
