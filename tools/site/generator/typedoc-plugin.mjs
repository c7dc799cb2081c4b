// Names each module after its import specifier, and lists deprecated names in a group of their own.
import { CommentTag, Converter, ReflectionKind } from "typedoc";

export function load(application) {
  application.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const module of project.children) module.name = `naru/${module.name}`;

    for (const reflection of project.getReflectionsByKind(ReflectionKind.All)) {
      const comments = (reflection.signatures ?? [reflection]).map(({ comment }) => comment);
      const isDeprecated = comments.every((comment) => comment?.getTag("@deprecated"));
      if (isDeprecated && reflection.isDeclaration())
        comments[0].blockTags.push(
          new CommentTag("@group", [{ kind: "text", text: "Deprecated" }]),
        );
    }
  });
}
