package io.tidemark.registry.internal.format;

import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The types of the files below {@code google/type} and {@code confluent}. Serializers do not register these files, because
 * Confluent's registry has them built in.
 */
final class ProtobufBuiltIns {
    private ProtobufBuiltIns() {}

    /** Returns the text of a file, without its options and extensions. */
    static Optional<String> find(String name) {
        return Optional.ofNullable(types(name))
                .map(types -> "syntax = \"proto3\"; package "
                        + name.substring(0, name.lastIndexOf('/')).replace('/', '.') + "; " + types);
    }

    private static @Nullable String types(String name) {
        return switch (name) {
            case "confluent/meta.proto" ->
                message("Meta", "string doc, map<string,string> params, repeated string tags, repeated Rule rules")
                        + message("Rule", "string name, string doc, string expr, string sql");
            case "confluent/type/decimal.proto" -> message("Decimal", "bytes value, uint32 precision, int32 scale");
            case "confluent/type/variant.proto" -> message("Variant", "bytes metadata, bytes value");
            case "google/type/calendar_period.proto" ->
                enumeration("CalendarPeriod", "CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR");
            case "google/type/color.proto" ->
                imported("wrappers")
                        + message("Color", "float red, float green, float blue, google.protobuf.FloatValue alpha");
            case "google/type/date.proto" -> message("Date", "int32 year, int32 month, int32 day");
            case "google/type/datetime.proto" ->
                imported("duration")
                        + message(
                                "DateTime",
                                "int32 year, int32 month, int32 day, int32 hours, int32 minutes, int32 seconds, int32 nanos",
                                "oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; }")
                        + message("TimeZone", "string id, string version");
            case "google/type/dayofweek.proto" ->
                enumeration(
                        "DayOfWeek",
                        "DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY");
            case "google/type/decimal.proto" -> message("Decimal", "string value");
            case "google/type/expr.proto" ->
                message("Expr", "string expression, string title, string description, string location");
            case "google/type/fraction.proto" -> message("Fraction", "int64 numerator, int64 denominator");
            case "google/type/interval.proto" ->
                imported("timestamp")
                        + message(
                                "Interval", "google.protobuf.Timestamp start_time, google.protobuf.Timestamp end_time");
            case "google/type/latlng.proto" -> message("LatLng", "double latitude, double longitude");
            case "google/type/localized_text.proto" -> message("LocalizedText", "string text, string language_code");
            case "google/type/money.proto" -> message("Money", "string currency_code, int64 units, int32 nanos");
            case "google/type/month.proto" ->
                enumeration(
                        "Month",
                        "MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER"
                                + " DECEMBER");
            case "google/type/phone_number.proto" ->
                "message PhoneNumber { " + message("ShortCode", "string region_code, string number")
                        + "oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; }";
            case "google/type/postal_address.proto" ->
                message(
                        "PostalAddress",
                        "int32 revision, string region_code, string language_code, string postal_code,"
                                + " string sorting_code, string administrative_area, string locality, string sublocality,"
                                + " repeated string address_lines, repeated string recipients, string organization");
            case "google/type/quaternion.proto" -> message("Quaternion", "double x, double y, double z, double w");
            case "google/type/timeofday.proto" ->
                message("TimeOfDay", "int32 hours, int32 minutes, int32 seconds, int32 nanos");
            default -> null;
        };
    }

    private static String imported(String name) {
        return "import \"google/protobuf/" + name + ".proto\"; ";
    }

    /** @param fields get the numbers from 1 */
    private static String message(String name, String fields, String... more) {
        return "message " + name + " { " + numbered(fields.split(", ", -1), 1) + String.join("", more) + " } ";
    }

    private static String enumeration(String name, String values) {
        return "enum " + name + " { " + numbered(values.split(" ", -1), 0) + " } ";
    }

    private static String numbered(String[] members, int first) {
        StringJoiner text = new StringJoiner(" ");
        for (int index = 0; index < members.length; index++) {
            text.add(members[index] + " = " + (first + index) + ";");
        }
        return text.toString();
    }
}
