/* The protocol as it is read: the authors' statements, the searches and the amendments. */
#ifndef EVIDENCED_DOMAIN_PROTOCOL_VIEWS_H
#define EVIDENCED_DOMAIN_PROTOCOL_VIEWS_H

#include "evidenced/records/dictionary.h"

#define EVD_SCHEMA_FILE "domain/protocol/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
