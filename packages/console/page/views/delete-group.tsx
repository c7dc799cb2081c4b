import type { GroupLag } from "@naru/monitor/words";
import type { VNode } from "preact";
import { t } from "../language/language.ts";
import { DeletionForm } from "../parts/forms.tsx";
import { link } from "../route.ts";
import { runMutation } from "../server.ts";

export function DeleteGroup({ groupId, memberCount }: GroupLag): VNode {
  if (memberCount > 0)
    return (
      <p class="note warn">
        {t("A group can be deleted only while it is empty. Stop its consumers first.")}
      </p>
    );

  const remove = async (typed: string): Promise<void> => {
    await runMutation("deleteGroup", { group: groupId, typed });
    location.hash = link("groups");
  };
  return (
    <DeletionForm
      name={groupId}
      label="Type the group's name"
      warning={t(
        "{0} and its offsets will be permanently deleted. Its consumers may then skip or reprocess records.",
        groupId,
      )}
      onConfirm={remove}
    />
  );
}
