#include "evidenced/records/bounds.h"

#include "records/bson_private.h"

// NOLINTBEGIN(clang-analyzer-core.NullDereference): it takes the other members of an initialised union for null

typedef bool field_test(const struct evd_field *field, union evd_member at);

static const struct evd_field *find_field(const struct evd_type *type, const void *record, field_test *is_sought) {
    const struct evd_field *found = NULL;
    for (const struct evd_field *field = type->fields; field < type->fields + type->field_count; field++) {
        const union evd_member at = {.any = (const uint8_t *)record + field->offset};
        if (is_sought(field, at)) return field;
        if (field->kind == EVD_KIND_NEST && *at.nest != NULL) found = find_field(field->of, *at.nest, is_sought);
        for (size_t i = 0; field->kind == EVD_KIND_LIST && i < at.list->count && found == NULL; i++)
            found = find_field(field->of, (const uint8_t *)at.list->items + i * field->of->size_bytes, is_sought);
        if (found != NULL) break;
    }
    return found;
}

static bool is_overlong(const struct evd_field *field, union evd_member at) {
    return (field->kind == EVD_KIND_LIST || field->kind == EVD_KIND_STRINGS || field->kind == EVD_KIND_UUIDS) &&
           at.list->count > field->max;
}

const struct evd_field *evd_overlong_list(const struct evd_type *type, const void *record) {
    return find_field(type, record, is_overlong);
}

static bool is_unsound(const struct evd_field *field, union evd_member at) {
    if (field->kind == EVD_KIND_NEST) return field->need == EVD_REQUIRED && *at.nest == NULL;
    return field->kind == EVD_KIND_NUMBER && *at.number < 0 && field->least >= 0;
}

const struct evd_field *evd_unsound_field(const struct evd_type *type, const void *record) {
    return find_field(type, record, is_unsound);
}

// NOLINTEND(clang-analyzer-core.NullDereference)
