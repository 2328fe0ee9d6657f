/* EVD_HAS_ASAN is 1 in a build with AddressSanitizer, which gcc and clang announce differently, and otherwise 0. */
#ifndef EVIDENCED_BASE_SANITIZER_H
#define EVIDENCED_BASE_SANITIZER_H

#if defined(__SANITIZE_ADDRESS__)
#define EVD_HAS_ASAN 1
#elif defined(__has_feature)
#define EVD_HAS_ASAN __has_feature(address_sanitizer)
#else
#define EVD_HAS_ASAN 0
#endif

#endif
