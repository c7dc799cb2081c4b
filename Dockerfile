# See docs/operating/containers.md.
FROM node:26 AS build
WORKDIR /opt/build
COPY . .
RUN npm pack && mv naru-*.tgz naru.tgz

FROM node:26-slim AS broker
WORKDIR /opt/naru
COPY --from=build /opt/build/naru.tgz naru.tgz
COPY docker/entrypoint.sh entrypoint.sh
RUN npm install --prefix . --cache .npm --ignore-scripts --no-audit --no-fund ./naru.tgz \
  && rm -r .npm \
  && chmod 755 entrypoint.sh
# Apache's image has its tools in /opt/kafka/bin, and Confluent's in /usr/bin without ".sh".
RUN ln -s /opt/naru/node_modules/naru /opt/kafka \
  && for tool in /opt/kafka/bin/*.sh; do ln -s "$tool" "/usr/bin/$(basename "$tool" .sh)"; done
# Group 0 may write, because OpenShift runs containers with an arbitrary user ID.
RUN mkdir -p /var/lib/kafka/data \
  && chown -R 1000:0 /var/lib/kafka \
  && chmod -R g+w /var/lib/kafka \
  && chmod o= /var/lib/kafka/data
ENV PATH=/opt/kafka/bin:$PATH
ENV NARU_LOG_LEVEL=info
USER 1000
WORKDIR /var/lib/kafka
VOLUME /var/lib/kafka/data
EXPOSE 9092
HEALTHCHECK --interval=10s --timeout=10s --start-period=2m CMD ["/opt/naru/entrypoint.sh", "health"]
ENTRYPOINT ["/opt/naru/entrypoint.sh"]
CMD ["start"]

# For combined nodes, which run an Apache Kafka controller beside the broker.
FROM broker AS combined
COPY --from=eclipse-temurin:25-jre /opt/java/openjdk /opt/java/openjdk
COPY --from=apache/kafka:4.3.1 /opt/kafka/libs /opt/apache-kafka/libs
ENV JAVA_HOME=/opt/java/openjdk
ENV KAFKA_HOME=/opt/apache-kafka

# The default target has no Java.
FROM broker
