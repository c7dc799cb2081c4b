/** The version of Naru; a test compares it with package.json. */
export const version = "0.11.0";
