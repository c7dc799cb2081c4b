import type { VNode } from "preact";
import { warningTexts } from "@naru/monitor/words";
import type { Session } from "../src/api.ts";
import { duration, lagMessages, t } from "./language/language.ts";
import { Field, Form, CanWriteContext } from "./parts/forms.tsx";
import { Icon } from "./parts/icon.tsx";
import { ErrorMessage } from "./parts/layout.tsx";
import { link, routeSegments, useRoute } from "./route.ts";
import { logIn, logOut, useQuery } from "./server.ts";
import { Broker, Brokers } from "./views/brokers.tsx";
import { Group } from "./views/group.tsx";
import { Groups } from "./views/groups.tsx";
import { Overview } from "./views/overview.tsx";
import { Schemas, Subject } from "./views/schemas.tsx";
import { Topic } from "./views/topic.tsx";
import { Topics } from "./views/topics.tsx";

type ActiveSession = NonNullable<Session["inside"]>;

const sections = [
  { path: "", title: "Overview", icon: "overview", All: Overview, One: Overview },
  { path: "topics", title: "Topics", icon: "topics", All: Topics, One: Topic },
  { path: "groups", title: "Groups", icon: "groups", All: Groups, One: Group },
  { path: "schemas", title: "Schemas", icon: "schemas", All: Schemas, One: Subject },
  { path: "brokers", title: "Brokers", icon: "brokers", All: Brokers, One: Broker },
] as const;

export function App(): VNode {
  useRoute();
  const { data: session, error } = useQuery("session", {});
  if (session === undefined) return <ErrorMessage error={error} />;

  const { inside, login } = session;
  if (inside === null) return <Login needsUsername={login === "user"} />;

  const [path, name] = routeSegments();
  const section = sections.find((each) => each.path === path) ?? sections[0];
  const visibleSections = sections.filter((each) => each.path !== "schemas" || inside.hasRegistry);

  return (
    <CanWriteContext.Provider value={!inside.readOnly}>
      <header class="side">
        <a class="brand" href="#/">
          <img src="icon.svg" alt="" width="30" height="30" />
          Naru
        </a>
        <nav aria-label={t("Sections")}>
          {visibleSections.map((each) => (
            <a href={link(each.path)} aria-current={each === section && "page"}>
              <Icon name={each.icon} />
              {t(each.title)}
            </a>
          ))}
        </nav>
        <ConnectionStatus
          inside={inside}
          isUp={inside.status.isUp && error === undefined}
          mayLogOut={login !== "none"}
        />
      </header>
      <main>
        <OutageBanner {...inside} />
        {name === "" ? <section.All /> : <section.One key={name} name={name} />}
        {warningTexts(inside.status, lagMessages).map((text) => (
          <p class="hint">{text}</p>
        ))}
      </main>
    </CanWriteContext.Provider>
  );
}

function ConnectionStatus({
  inside,
  isUp,
  mayLogOut,
}: {
  inside: ActiveSession;
  isUp: boolean;
  mayLogOut: boolean;
}): VNode {
  return (
    <div class="connection">
      <span class={isUp ? "pulse" : "pulse off"}>{t(isUp ? "Connected" : "Not connected")}</span>
      <small>
        {[t("Cluster {0}", inside.clusterName), inside.user, inside.readOnly && t("read-only")]
          .filter(Boolean)
          .join(" · ")}
      </small>
      {mayLogOut && <button onClick={() => void logOut()}>{t("Log out")}</button>}
    </div>
  );
}

function OutageBanner({ status, nowMs }: ActiveSession): VNode | null {
  if (status.isUp) return null;
  return (
    <div class="note bad">
      <strong role="alert">{t("Cannot reach any broker. Retrying.")}</strong>{" "}
      {status.updatedMs !== null && t("This data is {0} old.", duration(nowMs - status.updatedMs))}
      <small>{status.failure}</small>
    </div>
  );
}

function Login({ needsUsername }: { needsUsername: boolean }): VNode {
  return (
    <main class="login">
      <div class="card">
        <img src="icon.svg" alt="" width="44" height="44" />
        <h1>{t("Log in to Naru")}</h1>
        <Form
          action="Log in"
          onSubmit={(field) => logIn({ user: field("user"), password: field("password") })}
        >
          {needsUsername && (
            <Field label="Kafka user">
              <input name="user" autocomplete="username" required />
            </Field>
          )}
          <Field label={needsUsername ? "Password" : "Token"}>
            <input name="password" type="password" autocomplete="current-password" required />
          </Field>
        </Form>
      </div>
    </main>
  );
}
