const fields = (type: string, names: string, first = 1): string =>
  names
    .split(" ")
    .map((name, index) => `${type} ${name} = ${first + index};`)
    .join(" ");
const enumValues = (names: string): string => fields("", names, 0);
const importLine = (name: string): string => `import "google/protobuf/${name}.proto";`;
const meta = (element: string, name: string): string =>
  `extend google.protobuf.${element}Options { Meta ${name}_meta = 1088; }`;

const declarations = new Map(
  Object.entries({
    "confluent/meta": `${importLine("descriptor")}
    message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3;
      repeated Rule rules = 4; }
    message Rule { ${fields("string", "name doc expr sql")} }
    ${meta("File", "file")} ${meta("Message", "message")} ${meta("Field", "field")}
    ${meta("Enum", "enum")} ${meta("EnumValue", "enum_value")}`,
    "confluent/type/decimal":
      "message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }",
    "confluent/types/decimal": 'import public "confluent/type/decimal.proto";',
    "confluent/type/variant": `message Variant { ${fields("bytes", "metadata value")} }`,
    "google/type/calendar_period": `enum CalendarPeriod {
    ${enumValues("CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR")} }`,
    "google/type/color": `${importLine("wrappers")}
    message Color { ${fields("float", "red green blue")} google.protobuf.FloatValue alpha = 4; }`,
    "google/type/date": `message Date { ${fields("int32", "year month day")} }`,
    "google/type/datetime": `${importLine("duration")}
    message DateTime { ${fields("int32", "year month day hours minutes seconds nanos")}
      oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; } }
    message TimeZone { ${fields("string", "id version")} }`,
    "google/type/dayofweek": `enum DayOfWeek { DAY_OF_WEEK_UNSPECIFIED = 0;
    ${fields("", "MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY")} }`,
    "google/type/decimal": "message Decimal { string value = 1; }",
    "google/type/expr": `message Expr { ${fields("string", "expression title description location")} }`,
    "google/type/fraction": `message Fraction { ${fields("int64", "numerator denominator")} }`,
    "google/type/interval": `${importLine("timestamp")}
    message Interval { ${fields("google.protobuf.Timestamp", "start_time end_time")} }`,
    "google/type/latlng": `message LatLng { ${fields("double", "latitude longitude")} }`,
    "google/type/localized_text": `message LocalizedText { ${fields("string", "text language_code")} }`,
    "google/type/money":
      "message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }",
    "google/type/month": `enum Month {
    ${enumValues("MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE")}
    ${fields("", "JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER", 7)} }`,
    "google/type/phone_number": `message PhoneNumber {
    message ShortCode { ${fields("string", "region_code number")} }
    oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; }`,
    "google/type/postal_address": `message PostalAddress { int32 revision = 1;
    ${fields("string", "region_code language_code postal_code sorting_code", 2)}
    ${fields("string", "administrative_area locality sublocality", 6)}
    ${fields("repeated string", "address_lines recipients", 9)} string organization = 11; }`,
    "google/type/quaternion": `message Quaternion { ${fields("double", "x y z w")} }`,
    "google/type/timeofday": `message TimeOfDay { ${fields("int32", "hours minutes seconds nanos")} }`,
  }).map(([path, text]) => [`${path}.proto`, text]),
);

/** Returns the text of a `google/type` or `confluent` file, which clients do not register. */
export function builtInText(path: string): string | undefined {
  const text = declarations.get(path);
  return text && `syntax = "proto3"; package ${path.split("/").slice(0, -1).join(".")}; ${text}`;
}
