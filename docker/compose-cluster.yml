# Three combined nodes. Programs on the host connect to localhost:9092,localhost:9094,localhost:9096,
# and other services to kafka-1:19092,kafka-2:19092,kafka-3:19092.
#
# The first start needs all three nodes, so none may wait for another one with depends_on.
x-node: &node
  build: { context: .., target: combined }
  image: naru:combined
  restart: unless-stopped
  stop_grace_period: 30s

x-environment: &environment
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_LISTENERS: HOST://:9092,INTERNAL://:19092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL

# There is no authentication, so the ports are published on loopback only.
services:
  kafka-1:
    <<: *node
    ports: ["127.0.0.1:9092:9092"]
    volumes: ["data-1:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,INTERNAL://kafka-1:19092
  kafka-2:
    <<: *node
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["data-2:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9094,INTERNAL://kafka-2:19092
  kafka-3:
    <<: *node
    ports: ["127.0.0.1:9096:9092"]
    volumes: ["data-3:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9096,INTERNAL://kafka-3:19092

volumes:
  data-1:
  data-2:
  data-3:
