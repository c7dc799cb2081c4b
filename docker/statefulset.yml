# Three combined nodes for Kubernetes 1.29 or later. Clients connect to kafka.NAMESPACE.svc:9092.
# There is no authentication, so the NetworkPolicy admits only pods with a label.
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  clusterIP: None
  # The nodes must reach each other before they are ready, and while they shut down.
  publishNotReadyAddresses: true
  selector: { app: kafka }
  ports:
    - { name: broker, port: 9092 }
    - { name: controller, port: 9093 }
    - { name: metrics, port: 9404 }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
spec:
  podSelector: { matchLabels: { app: kafka } }
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: { matchLabels: { app: kafka } } }]
      ports: [{ port: 9092 }, { port: 9093 }]
    # These selectors match pods in the same namespace. For others, add a namespaceSelector.
    - from: [{ podSelector: { matchLabels: { kafka-client: "true" } } }]
      ports: [{ port: 9092 }]
    - from: [{ podSelector: { matchLabels: { kafka-metrics: "true" } } }]
      ports: [{ port: 9404 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: kafka } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: kafka
  replicas: 3
  # The first start needs all three nodes, and a later one needs two.
  podManagementPolicy: Parallel
  # Gives a restarted broker time to rejoin the ISRs before the next one stops.
  minReadySeconds: 30
  selector: { matchLabels: { app: kafka } }
  template:
    metadata:
      labels: { app: kafka }
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext: { runAsNonRoot: true, fsGroup: 1000 }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: kafka } }
      containers:
        - name: kafka
          # docker build --target combined -t naru:combined .
          image: naru:combined
          env:
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - { name: DOMAIN, value: "kafka.$(NAMESPACE).svc" }
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 0@kafka-0.$(DOMAIN):9093,1@kafka-1.$(DOMAIN):9093,2@kafka-2.$(DOMAIN):9093
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).$(DOMAIN):9092" }
            - { name: KAFKA_NARU_METRICS_PORT, value: "9404" }
            - { name: KAFKA_NARU_METRICS_HOST, value: 0.0.0.0 }
            - { name: NARU_LOG_FORMAT, value: json }
          resources:
            requests: { cpu: 500m, memory: 2Gi }
          livenessProbe: { httpGet: { path: /healthz, port: 9404 }, timeoutSeconds: 5 }
          readinessProbe: { httpGet: { path: /readyz, port: 9404 }, timeoutSeconds: 5 }
          volumeMounts:
            - { name: data, mountPath: /var/lib/kafka/data }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: { storage: 20Gi }
