const SPARSE_INDEX = 2 ** 30;

/** Sets a property of a map or Struct. Safe for untrusted keys such as `__proto__`. */
export function setEntry(object: Record<string, unknown>, key: string, value: unknown): void {
  // For the key "1000", V8 would allocate 12 KB of array elements, unless the object is sparse.
  if (/^\d{2,}$/.test(key) && !(SPARSE_INDEX in object)) {
    object[SPARSE_INDEX] = undefined;
    Reflect.deleteProperty(object, SPARSE_INDEX);
  }
  if (key === "__proto__")
    Object.defineProperty(object, key, {
      value,
      writable: true,
      enumerable: true,
      configurable: true,
    });
  else object[key] = value;
}
