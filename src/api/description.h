/*
 * The OpenAPI descriptions: api/openapi.json and api/openapi-core.json as they were when the program was built. So they
 * are served without the console, and always match the program.
 */
#ifndef EVIDENCED_SRC_API_DESCRIPTION_H
#define EVIDENCED_SRC_API_DESCRIPTION_H

#include "evidenced/base/text.h"

extern const struct evd_text evd_description, evd_core_description;

#endif
