import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { deadLetters, KafkaListeners, KafkaTemplate } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { until } from "@naru/harness/waiting";
import { startEmailConsumer, type EmailEvent } from "./email-consumers.ts";

const EMAIL_COUNT = 600;
const ATTEMPTS = 5;
const LIMIT_MS = 60_000;

/** A third of the emails fail, between one and five times each. */
const emails = Array.from({ length: EMAIL_COUNT }, (_, index) => {
  return `${index} ${index % 3 === 0 ? 1 + ((index / 3) % ATTEMPTS) : 0}`;
});

const group = "email-send-group";
const topicSuffixes = ["", "-retry-100", "-retry-200", "-retry-400", "-retry-800", ".dlt"];

/**
 * Partitions are assigned in order of member id, which starts with the client id. These client ids
 * make the order differ by topic, so each application retries records that failed in another:
 *
 *   email.send, -retry-100   Spring Boot 3, Spring Boot 4, Naru
 *   -retry-200               Spring Boot 4, Spring Boot 3, Naru
 *   -retry-400, -retry-800   Spring Boot 4, Naru, Spring Boot 3 (consumer-GROUP-1)
 */
const springBoot4ClientId = `consumer-${group}-retry-2`;
const naruClientId = `consumer-${group}-retry-3`;

/**
 * Two Spring applications and a Naru listener that process emails as members of the same groups.
 */
export class SharedEmails implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly #events: EmailEvent[] = [];
  readonly #listeners: KafkaListeners;
  readonly #springs: readonly ReturnType<typeof startEmailConsumer>[];

  private constructor(bootstrap: string, directory: string) {
    this.kafka = new Kafka({
      bootstrapServers: bootstrap,
      clientId: naruClientId,
      logger: silentLogger,
    });
    this.#listeners = new KafkaListeners(this.kafka);
    const onEvent = (event: EmailEvent): void => void this.#events.push(event);
    // A partition that was paused for a retry is not fetched until the in-flight fetch completes.
    const settings = ["--spring.kafka.consumer.fetch-max-wait=20ms"];
    const namedSettings = [...settings, `--spring.kafka.consumer.client-id=${springBoot4ClientId}`];
    this.#springs = [
      startEmailConsumer({ version: 3, bootstrap, directory, settings, onEvent }),
      startEmailConsumer({ version: 4, bootstrap, directory, settings: namedSettings, onEvent }),
    ];
  }

  /** Resolves when all three applications are assigned partitions of every topic. */
  static async start(bootstrap: string, directory: string): Promise<SharedEmails> {
    const kafka = new Kafka({ bootstrapServers: bootstrap, logger: silentLogger });
    const topics = topicSuffixes.map((suffix) => ({
      name: `email.send${suffix}`,
      numPartitions: 6,
    }));
    await kafka.admin().createTopics(topics);
    await kafka.close();
    const emails = new SharedEmails(bootstrap, directory);
    await emails.#listen();
    return emails;
  }

  async #listen(): Promise<void> {
    const record = (event: EmailEvent["event"], email: string, topic: string): void => {
      this.#events.push({ application: "ours", event, email, topic });
    };
    this.#listeners.listen(
      "email.send",
      {
        groupId: group,
        retryableTopic: {
          attempts: ATTEMPTS,
          backoff: { delay: 100, multiplier: 2 },
          dltTopicSuffix: ".dlt",
        },
        dltHandler: (email, { topic }) => record("dead", email, topic),
      },
      (email, { topic, retryPosition, attempt }) => {
        record("tried", email, retryPosition?.topic ?? topic);
        if (attempt <= failuresOf(email)) throw new Error("not yet");
      },
    );
    await this.#listeners.start();
    const groups = topicSuffixes.map((suffix) => group + suffix);
    await until("every side has its part", LIMIT_MS, async () => {
      const described = await this.kafka.admin().describeClassicGroups(groups);
      const isShared = described.every(({ state, members }) => {
        const owners = members.filter(({ assignment }) => assignment.length > 0);
        return state === "Stable" && owners.length === 3;
      });
      return isShared || undefined;
    });
  }

  /** Sends the emails. Resolves when each has succeeded or is dead-lettered after five attempts. */
  async send(): Promise<void> {
    const template = new KafkaTemplate(this.kafka);
    await Promise.all(emails.map((email) => template.send("email.send", email, email)));
    await this.#waitUntilProcessed({ attempts: ATTEMPTS, deaths: 1 });
  }

  /** Redrives the dead letters, which must be retried whichever application dead-lettered them. */
  async redrive(): Promise<void> {
    await deadLetters(this.kafka, "email.send.dlt").redrive();
    await this.#waitUntilProcessed({ attempts: 2 * ATTEMPTS - 1, deaths: 2 });
  }

  /** Returns the applications that retried an email after it failed in another application. */
  crossRetryingApps(): Set<string> {
    const applications = new Set<string>();
    const last = new Map<string, EmailEvent>();
    for (const event of this.#attemptEvents.toSorted((a, b) => chainIndex(a) - chainIndex(b))) {
      const before = last.get(event.email);
      if (before !== undefined && before.application !== event.application)
        applications.add(event.application);
      last.set(event.email, event);
    }
    return applications;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const spring of this.#springs) spring.signal("SIGTERM");
    await this.#listeners.close();
    await this.kafka.close();
    await Promise.all(this.#springs.map(({ exited }) => exited));
  }

  get #attemptEvents(): EmailEvent[] {
    return this.#events.filter(({ event }) => event === "tried");
  }

  /** Waits until all emails are processed, and checks the number of attempts for each. */
  async #waitUntilProcessed(deadLetterCounts: {
    readonly attempts: number;
    readonly deaths: number;
  }): Promise<void> {
    const expected = new Map(
      emails.map((email) => {
        const failures = failuresOf(email);
        const isDead = failures === ATTEMPTS;
        return [email, isDead ? { ...deadLetterCounts } : { attempts: failures + 1, deaths: 0 }];
      }),
    );
    const total = [...expected.values()].reduce(
      (sum, each) => sum + each.attempts + each.deaths,
      0,
    );
    await until("every email is done", LIMIT_MS, () => this.#events.length >= total || undefined);
    const seen = new Map(emails.map((email) => [email, { attempts: 0, deaths: 0 }]));
    for (const { event, email } of this.#events)
      seen.get(email)![event === "dead" ? "deaths" : "attempts"] += 1;
    assert.deepEqual(seen, expected);
  }
}

function failuresOf(email: string): number {
  return Number(email.split(" ")[1]);
}

function chainIndex({ topic }: EmailEvent): number {
  return topicSuffixes.indexOf(topic.slice("email.send".length));
}
