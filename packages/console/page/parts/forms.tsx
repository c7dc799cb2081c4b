import { createContext, type ComponentChildren, type VNode } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Pair } from "../../src/api.ts";
import { t, type Text } from "../language/language.ts";
import { setQueryParams, queryParam } from "../route.ts";
import { Icon } from "./icon.tsx";
import { ErrorMessage, type Children } from "./layout.tsx";

/** Whether write actions are shown. False with --read-only. */
export const CanWriteContext = createContext(false);

/** Returns the value of a form field by name. */
export type FieldGetter = (name: string) => string;

export function fieldsOf(form: HTMLFormElement): FieldGetter {
  const data = new FormData(form);
  return (name) => (data.get(name) as string | null) ?? "";
}

/** Parses lines of the form `name=value`, and skips blank lines. Throws for any other line. */
export function pairsOf(lines: string): Pair[] {
  return lines.split("\n").flatMap((line, index) => {
    if (line.trim() === "") return [];

    // In `name = value`, both spaces belong to the separator.
    const [, name, value = ""] = /^\s*([^=\s][^=]*?)(?:\s+=\s*|=)(.*)$/s.exec(line) ?? [];
    // An HTTP-style line can contain "=" in its value.
    if (name === undefined || /:\s/.test(name))
      throw new Error(t("Line {0} does not have the form name=value: {1}", index + 1, line));
    return { name, value };
  });
}

export function Field({ label, children }: Children & { label: Text }): VNode {
  return (
    <label class="field">
      <span>{t(label)}</span>
      {children}
    </label>
  );
}

interface SelectProps {
  readonly label: Text;
  readonly name: string;
  readonly choices: readonly (readonly [value: string, title: string])[];
  readonly value?: string;
  readonly onChange?: (value: string) => void;
}

export function Select({ label, name, choices, value, onChange }: SelectProps): VNode {
  return (
    <Field label={label}>
      <select
        name={name}
        value={value}
        onChange={({ currentTarget }) => onChange?.(currentTarget.value)}
      >
        {choices.map(([choice, title]) => (
          <option key={choice} value={choice}>
            {title}
          </option>
        ))}
      </select>
    </Field>
  );
}

export function selectOptions(choices: Readonly<Record<string, Text>>): [string, string][] {
  return Object.entries(choices).map(([value, title]) => [value, t(title)]);
}

/** Returns select options: "All", followed by one option per name. */
export function withAllOption(names: readonly (string | number)[]): [string, string][] {
  return [["", t("All")], ...names.map((name): [string, string] => [String(name), String(name)])];
}

/** A search input bound to the `search` query parameter. */
export function SearchBox({ label }: { label: Text }): VNode {
  return (
    <input
      type="search"
      aria-label={t(label)}
      aria-keyshortcuts="/"
      placeholder={t(label)}
      value={queryParam("search")}
      onInput={({ currentTarget }) => setQueryParams({ search: currentTarget.value })}
    />
  );
}

export function matchesSearch(name: string): boolean {
  return name.toLowerCase().includes(queryParam("search").toLowerCase());
}

interface FormProps extends Children {
  readonly action: Text;
  readonly onSubmit: (field: FieldGetter) => Promise<unknown>;
  readonly isDangerous?: boolean;
  readonly isReady?: boolean;
}

/** A form that prevents concurrent submits, and shows the error of a failed submit. */
export function Form({
  action,
  onSubmit,
  isDangerous = false,
  isReady = true,
  children,
}: FormProps): VNode {
  const [state, setState] = useState<{ isBusy?: true; error?: string }>({});

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (state.isBusy) return;
    setState({ isBusy: true });
    onSubmit(fieldsOf(event.currentTarget as HTMLFormElement)).then(
      () => setState({}),
      (error: Error) => setState({ error: error.message }),
    );
  };

  return (
    <form class="form" onSubmit={submit}>
      {children}
      <ErrorMessage error={state.error} />
      <button
        class={isDangerous ? "primary danger" : "primary"}
        disabled={!isReady}
        aria-disabled={state.isBusy}
      >
        {t(action)}
      </button>
    </form>
  );
}

/** A native modal dialog, which traps the focus and closes on Escape. */
export function Dialog({
  title,
  onClose,
  variant,
  children,
}: Children & { title: string; onClose: () => void; variant?: "drawer" }): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current!;
    element.showModal();
    element.querySelector<HTMLElement>("input, select, textarea")?.focus();
    // Closing the dialog restores the previous focus.
    return () => element.close();
  }, []);

  return (
    <dialog
      ref={dialog}
      class={variant}
      aria-label={title}
      onClose={({ currentTarget }) => currentTarget.isConnected && onClose()}
    >
      <div class="card-head">
        <h2>{title}</h2>
        <button class="plain" aria-label={t("Close")} onClick={onClose}>
          <Icon name="close" />
        </button>
      </div>
      <div class="dialog-body">{children}</div>
    </dialog>
  );
}

/** A button that opens a dialog for a write action. It is hidden in read-only mode. */
export function Action(props: {
  title: Text;
  subject?: string;
  variant?: string;
  children: (close: () => void) => ComponentChildren;
}): VNode | null {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  const title =
    props.subject === undefined ? t(props.title) : `${t(props.title)}: ${props.subject}`;
  if (!useContext(CanWriteContext)) return null;

  return (
    <>
      <button class={props.variant} aria-label={title} onClick={() => setOpen(true)}>
        {t(props.title)}
      </button>
      {isOpen && (
        <Dialog title={title} onClose={close}>
          {props.children(close)}
        </Dialog>
      )}
    </>
  );
}

/** A form for a deletion, which is enabled once the user has typed a name. */
export function DeletionForm(props: {
  name: string;
  label: Text;
  warning: string;
  onConfirm: (typed: string) => Promise<unknown>;
}): VNode {
  const [typed, setTyped] = useState("");

  return (
    <Form
      action="Delete permanently"
      isDangerous
      isReady={typed === props.name}
      onSubmit={() => props.onConfirm(typed)}
    >
      <p class="note bad">{props.warning}</p>
      <Field label={props.label}>
        <input autocomplete="off" onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
      </Field>
    </Form>
  );
}
