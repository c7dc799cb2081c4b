// Names each module after its import specifier.
import { Converter } from "typedoc";

export function load(application) {
  application.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const module of project.children) module.name = `naru/${module.name}`;
  });
}
