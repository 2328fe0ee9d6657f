/*
 * The OpenAPI descriptions: api/openapi.json and api/openapi-core.json as they were when the program was built. They
 * have no terminating NUL.
 */
#ifndef EVIDENCED_SRC_API_DESCRIPTION_H
#define EVIDENCED_SRC_API_DESCRIPTION_H

#include <stdint.h>

extern const char evd_description_bytes[];
extern const uint32_t evd_description_size_bytes;

extern const char evd_core_description_bytes[];
extern const uint32_t evd_core_description_size_bytes;

#endif
