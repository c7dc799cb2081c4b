/** Scrapes a Prometheus endpoint. The keys are series as printed: `name{label="value"}`. */
export async function scrape(url: string): Promise<Map<string, number>> {
  // A server may close an idle connection just as it is reused.
  const response = await fetch(url, { headers: { connection: "close" } });
  if (!response.ok) throw new Error(`${url} returned status ${response.status}.`);
  const samples = (await response.text()).matchAll(/^(\w.*) (\S+)$/gm);
  return new Map(Array.from(samples, ([, series, value]) => [series!, Number(value)]));
}
