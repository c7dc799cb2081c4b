import { useData } from "vitepress";
import { h, onMounted, ref, watch } from "vue";

let diagramCount = 0;

/** Draws a Mermaid diagram in the browser, and redraws it when the color scheme changes. */
export const MermaidDiagram = {
  props: ["source"],
  setup(props) {
    const { isDark } = useData();
    const svg = ref("");

    async function draw() {
      const { default: mermaid } = await import("mermaid");
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? "dark" : "neutral" });
      diagramCount += 1;
      const source = decodeURIComponent(props.source);
      svg.value = (await mermaid.render(`diagram-${diagramCount}`, source)).svg;
    }

    onMounted(() => watch(isDark, draw, { immediate: true }));
    return () => h("figure", { class: "diagram", innerHTML: svg.value });
  },
};
