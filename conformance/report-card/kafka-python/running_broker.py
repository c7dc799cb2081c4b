"""A pytest plugin that points kafka-python's integration tests at a running broker.

The tests normally start brokers from an Apache Kafka distribution, with a module that the source
package omits. PORT_<protocol> is the port of each listener, and KEYS is the directory of `ca-cert`.
"""
import os
import sys
import types
from unittest import mock

package = types.ModuleType("test")  # Shadows the standard library's package of that name.
package.__path__ = [os.path.abspath("test")]
sys.modules["test"] = package
sys.modules["test.service"] = mock.MagicMock()

from test.integration.fixtures import KafkaFixture


def running_broker(node_id, transport="PLAINTEXT", sasl_mechanism=None, **_):
    port = int(os.environ["PORT_" + transport])
    broker = KafkaFixture(
        "localhost", port, node_id, external=True, partitions=4,
        transport=transport, sasl_mechanism=sasl_mechanism,
    )
    broker.ssl_dir = os.environ["KEYS"]
    return broker


def topic_names(broker):
    from kafka import KafkaAdminClient

    with KafkaAdminClient(**broker._enrich_client_params({})) as admin:
        return admin.list_topics()


KafkaFixture.instance = staticmethod(running_broker)
KafkaFixture.get_topic_names = topic_names  # The original runs a script from Kafka's distribution.
