#include "description.h"

static const unsigned char whole[] = {
#embed "api/openapi.json"
};
static const unsigned char core[] = {
#embed "api/openapi-core.json"
};

const struct evd_text evd_description = {(const char *)whole, sizeof whole};
const struct evd_text evd_core_description = {(const char *)core, sizeof core};
