#!/usr/bin/env python3
"""Usage: tools/event_schema.py

Rewrites the JSON Schema of event files from `EventFile` in openapi.json, whose settings follow from their tables.

That describes what programs send. People may write more: YAML's other types for a word, amounts with decimals, one value for a list,
and only a part of the file, which `include` or a series completes. So nothing is required, and a schema cannot replace `event check`.
"""
import json
import pathlib
import sys

WEB = pathlib.Path(__file__).resolve().parents[1] / "src/api/web/buyer"
OUTPUT = WEB / "event-file.schema.json"
AMOUNTS = {"price", "prices", "amount"}
DESCRIPTIONS = {
    "picture": "an image file beside this one, of up to 512 KiB",
    "logo": "an image file beside this one, of up to 64 KiB",
    "messages": "a PO file beside this one",
    "price": "such as 49.00; in JSON, a whole number is in minor units",
    "amount": "for each ticket that is not free, such as 1.50; in JSON, a whole number is in minor units",
}
SHORT_FORMS = {"organiser", "tax", "bookingFee"}  # a name, a rate or an amount instead of the object


def for_people(schema, name, schemas):
    if "$ref" in schema:
        return for_people(schemas[schema["$ref"].rpartition("/")[2]], name, schemas)
    kept = {key: schema[key] for key in ("description", "minimum", "maximum", "maxItems") if key in schema}
    if name in DESCRIPTIONS:
        kept["description"] = DESCRIPTIONS[name]
    if "oneOf" in schema:
        return {**kept, "anyOf": [for_people(one, name, schemas) for one in schema["oneOf"]]}
    if "enum" in schema:  # YAML 1.1 reads `off` and `on` as flags
        more = [False] * ("off" in schema["enum"]) + ["on", True] * (name == "notices")
        return {**kept, "enum": [*schema["enum"], *more, None]}
    kind = schema.get("type")
    types = {"string": ["string", "number"], "integer": ["number", "string"] if name in AMOUNTS else ["integer"]}.get(kind, [kind])
    if kind == "array":
        kept["items"] = for_people(schema.get("items", {}), "", schemas)
        types += ["string", "number"] * ("string" in kept["items"].get("type", []))
    if kind == "object":
        kept["properties"] = {key: for_people(value, key, schemas) for key, value in schema.get("properties", {}).items() if key != "codesHidden"}
        others = schema.get("additionalProperties", False)
        kept["additionalProperties"] = others and for_people(others, name, schemas)
        types += ["string", "number"] * (name in SHORT_FORMS)
    return {**kept, "type": [*types, "null"]} if kind else kept


def schema_text():
    schemas = json.loads((WEB / "openapi.json").read_text())["components"]["schemas"]
    event = for_people(schemas["EventFile"], "", schemas)
    date = {"type": ["string", "object"], "additionalProperties": False, "properties": {key: {"$ref": f"#/properties/{key}"} for key in event["properties"]}}
    event["properties"]["dates"] = {**schemas["SeriesFile"]["properties"]["dates"], "items": date}
    event["properties"]["include"] = {"type": ["string", "array"], "items": {"type": "string"}, "description": "files whose settings this one starts from"}
    return json.dumps({"$schema": "http://json-schema.org/draft-07/schema#", "title": "Sluice event file", **event}, separators=(",", ":")) + "\n"


if __name__ == "__main__":
    if sys.argv[1:]:
        sys.exit(__doc__)
    OUTPUT.write_text(schema_text())
