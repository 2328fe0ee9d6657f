#include "description.h"

/* The assembler copies the file in, so a description is served without the console and always matches the program. */
#define EMBED(name, path)                                                                                              \
    __asm__(".pushsection .rodata\n"                                                                                   \
            ".globl " #name "_bytes, " #name "_size_bytes\n" #name "_bytes:\n"                                         \
            ".incbin \"" path "\"\n"                                                                                   \
            "1: .balign 4\n" #name "_size_bytes: .4byte 1b - " #name "_bytes\n"                                        \
            ".popsection\n")

EMBED(evd_description, "api/openapi.json");
EMBED(evd_core_description, "api/openapi-core.json");
