const BLOCK = /(-----BEGIN [A-Z\d ]+-----)([^-]+)(-----END [A-Z\d ]+-----)\s*/g;

/**
 * Restores the line breaks of PEM blocks, which OpenSSL requires and Java does not. A value loses
 * them on continued lines of a properties file, in folded YAML and in environment variables.
 */
export function normalizePem(text: string): string {
  return text
    .replaceAll(/(?:\\r)?\\n/g, "\n")
    .replaceAll(/^[ \t]+(?=-----BEGIN)/gm, "")
    .replaceAll(BLOCK, (_, begin: string, body: string, end: string) => {
      return `${begin}\n${body.replaceAll(/\s/g, "").replaceAll(/.{1,64}/g, "$&\n")}${end}\n`;
    });
}
