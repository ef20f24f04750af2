// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <cstddef>
#include <cstdint>

namespace dlo::fuzz {

using Target = int (*)(const std::uint8_t *data, std::size_t size);

/*! Runs a corpus through \a target without a fuzzer, so that it is a test with any compiler: each input, its prefixes,
   and seeded mutations of it. The arguments are FOLDER [MUTATIONS OF EACH INPUT]. Returns the exit code. */
int replay(Target target, int argc, char **argv);

template <Target target>
int replayMain(int argc, char **argv)
{
    return replay(target, argc, argv);
}

} // namespace dlo::fuzz
