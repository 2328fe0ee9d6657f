/* cppcheck does not read system headers. These definitions let it parse tests written with Check. */
#define START_TEST(name) static void name(int _i)
#define END_TEST
