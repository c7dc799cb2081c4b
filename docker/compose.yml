# Programs on the host connect to localhost:9092, and other services to kafka:19092.
services:
  kafka:
    build: ..
    image: naru
    # There is no authentication, so the ports are published on loopback only.
    ports:
      - "127.0.0.1:9092:9092"
      - "127.0.0.1:9404:9404"
    environment:
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,INTERNAL://kafka:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,INTERNAL:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_NARU_METRICS_PORT: 9404
      KAFKA_NARU_METRICS_HOST: 0.0.0.0
      NARU_LOG_FORMAT: json
    volumes:
      - data:/var/lib/kafka/data
    stop_grace_period: 30s

volumes:
  data:
