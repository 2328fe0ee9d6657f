/* The protocol as it is read: the authors' statements, the searches, the amendments and the history. */
#ifndef EVIDENCED_DOMAIN_PROTOCOL_VIEWS_H
#define EVIDENCED_DOMAIN_PROTOCOL_VIEWS_H

#include "evidenced/records/dictionary.h"

#define EVD_SCHEMA_FILE "domain/protocol/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
