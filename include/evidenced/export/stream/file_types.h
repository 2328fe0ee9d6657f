/* The content types of exported tables and references. */
#ifndef EVIDENCED_EXPORT_STREAM_FILE_TYPES_H
#define EVIDENCED_EXPORT_STREAM_FILE_TYPES_H

#include "evidenced/runtime/parameter.h"

#define EVD_EXPORT_CSV_TYPE  "text/csv; charset=utf-8; header=present"
#define EVD_EXPORT_XLSX_TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
#define EVD_EXPORT_RIS_TYPE  "application/x-research-info-systems; charset=utf-8"

extern const struct evd_parameter evd_parameter_bom;

#endif
