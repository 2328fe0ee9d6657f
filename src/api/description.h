/*
 * The OpenAPI description: api/openapi.json as it was when the program was built. It has no terminating NUL.
 */
#ifndef EVIDENCED_SRC_API_DESCRIPTION_H
#define EVIDENCED_SRC_API_DESCRIPTION_H

#include <stdint.h>

extern const char evd_description_bytes[];
extern const uint32_t evd_description_size_bytes;

#endif
