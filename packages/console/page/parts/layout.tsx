import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { t, type Text } from "../language/language.ts";
import { link, linkWith, routeSegments } from "../route.ts";
import type { QueryState } from "../server.ts";
import { Icon } from "./icon.tsx";

export interface Children {
  readonly children?: ComponentChildren;
}

/** A view's title and actions. The title takes the focus, so keyboard navigation starts there. */
export function Heading({
  title,
  breadcrumb,
  children,
}: Children & { title: string; breadcrumb?: Text }): VNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    document.title = `${title} · Naru`;
    scrollTo(0, 0);
    heading.current!.focus();
  }, [title]);

  return (
    <div class="heading">
      <div>
        {breadcrumb !== undefined && (
          <a class="above" href={link(routeSegments()[0])}>
            {t(breadcrumb)}
          </a>
        )}
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
      </div>
      <div class="tools">{children}</div>
    </div>
  );
}

export function Card({
  title,
  tools,
  children,
}: Children & { title: Text; tools?: ComponentChildren }): VNode {
  return (
    <section class="card">
      <div class="card-head">
        <h2>{t(title)}</h2>
        <div class="tools">{tools}</div>
      </div>
      {children}
    </section>
  );
}

export function StatList({
  figures,
}: {
  figures: readonly (readonly [Text, ComponentChildren])[];
}): VNode {
  return (
    <dl class="figures">
      {figures.map(([name, value]) => (
        <div>
          <dt>{t(name)}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A row of links that each select one value of a query parameter. */
export function Tabs(props: {
  name: string;
  label: Text;
  current: string;
  choices: Readonly<Record<string, Text>>;
  variant?: "segments";
}): VNode {
  return (
    <nav class={props.variant ?? "tabs"} aria-label={t(props.label)}>
      {Object.entries(props.choices).map(([value, title]) => (
        <a href={linkWith({ [props.name]: value })} aria-current={value === props.current}>
          {t(title)}
        </a>
      ))}
    </nav>
  );
}

export function ErrorMessage({ error }: { error: string | undefined }): VNode | null {
  return error === undefined ? null : (
    <p class="note bad" role="alert">
      {error}
    </p>
  );
}

/** Renders a query's data once it has loaded, and the error of the last failed request. */
export function QueryResult<Data>({
  query,
  children,
}: {
  query: QueryState<Data>;
  children: (data: Data) => ComponentChildren;
}): VNode {
  const { data, error } = query;

  return (
    <>
      <ErrorMessage error={error} />
      {data === undefined
        ? error === undefined && (
            <p class="empty" aria-busy="true">
              {t("Loading…")}
            </p>
          )
        : children(data)}
    </>
  );
}

/** A copy button. It is hidden outside secure contexts, where the clipboard API is unavailable. */
export function CopyButton({ text }: { text: string }): VNode | null {
  const [isCopied, setCopied] = useState(false);
  if (!isSecureContext) return null;
  return (
    <button
      type="button"
      class="plain"
      aria-label={t(isCopied ? "Copied" : "Copy")}
      onBlur={() => setCopied(false)}
      onClick={() => void navigator.clipboard.writeText(text).then(() => setCopied(true))}
    >
      <Icon name={isCopied ? "check" : "copy"} />
    </button>
  );
}

export function CommandLine({ line }: { line: string }): VNode {
  return (
    <div class="command">
      <code>
        {line.split(" ").map((word) => (
          <>
            <span>{word}</span>{" "}
          </>
        ))}
      </code>
      <CopyButton text={line} />
    </div>
  );
}
