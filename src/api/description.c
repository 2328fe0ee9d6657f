#include "description.h"

/* The assembler copies the file in, so the description is served without the console and always matches the program. */
__asm__(".pushsection .rodata\n"
        ".globl evd_description_bytes, evd_description_size_bytes\n"
        "evd_description_bytes:\n"
        ".incbin \"api/openapi.json\"\n"
        "1: .balign 4\n"
        "evd_description_size_bytes: .4byte 1b - evd_description_bytes\n"
        ".popsection\n");
