import type { ComponentChild, VNode } from "preact";
import type { DisplayValue } from "../../src/api.ts";
import { formatSize, t, type Text } from "../language/language.ts";
import { CopyButton } from "../parts/layout.tsx";

const TOKEN = /"(?:[^"\\]|\\.)*"(?:\s*:)?|\{\}|\[\]|[{}[\],]|[^\s{}[\],"]+/g;
const INDENT_LEVELS_MAX = 20;
const structuredFormats: ReadonlySet<DisplayValue["format"]> = new Set([
  "json",
  "avro",
  "protobuf",
  "kafka",
]);

/** Shows a record's full key or value. */
export function Payload({ title, payload }: { title: Text; payload: DisplayValue | null }): VNode {
  return (
    <section class="payload">
      <div class="tools">
        <h3>{t(title)}</h3>
        {payload && (
          <>
            <span class="tag">{payload.format}</span>
            <small>{formatSize(payload.bytes)}</small>
            <CopyButton text={payload.text} />
          </>
        )}
      </div>
      {payload?.fault !== undefined && <p class="note warn">{payload.fault}</p>}
      {payload?.isCut === true && (
        <p class="note warn">
          {t("Only the beginning of {0} is shown.", formatSize(payload.bytes))}
        </p>
      )}
      {payload === null ? (
        <i class="hint">null</i>
      ) : (
        <pre tabIndex={0}>{renderPayload(payload)}</pre>
      )}
    </section>
  );
}

function renderPayload({ format, text, isCut }: DisplayValue): ComponentChild {
  if (format === "hex") return text.replace(/../g, "$& ");
  return structuredFormats.has(format) && !isCut ? indentedTokens(text).map(highlightToken) : text;
}

function highlightToken(token: string): ComponentChild {
  if (token.includes("\n") || token.endsWith(": ")) return token;
  return <span class={token.startsWith('"') ? "string" : "literal"}>{token}</span>;
}

/** Pretty-prints JSON token by token, because `JSON.parse` would round 9007199254740993. */
export function indentedTokens(json: string): string[] {
  let depth = 0;
  const newLine = (step: number): string =>
    `\n${"  ".repeat(Math.min(INDENT_LEVELS_MAX, (depth += step)))}`;
  return Array.from(json.matchAll(TOKEN), ([token]) => {
    if (token === "{" || token === "[") return token + newLine(1);
    if (token === "}" || token === "]") return newLine(-1) + token;
    if (token === ",") return token + newLine(0);
    return token.endsWith(":") ? `${token} ` : token;
  });
}
