#include <wallet/api/output.hpp>

#include <wallet/money/amount.hpp>

#include <ranges>

namespace otento::api {

Output& Output::type(std::string name, std::string_view description) {
    if (schemas_ != nullptr) {
        definition_.name = std::move(name);
        definition_.description = description;
    }
    return *this;
}

Output& Output::object(std::string_view name, const std::function<void()>& fill) {
    begin_field(name, true);
    put_object(fill);
    return end_field({});
}

Output& Output::pending(bool is_pending) {
    can_be_pending_ = true;
    if (depth_ == 1) {
        response_.status = is_pending && viewer.may_wait ? 202 : 200;
    }
    return *this;
}

void Output::header(std::string name, std::string value) {
    response_.headers.emplace_back(std::move(name), std::move(value));
}

void Output::begin_field(std::string_view name, bool is_required) {
    json_.key(name);
    if (schemas_ != nullptr) {
        json_.begin_object();
        if (is_required) {
            definition_.required.push_back(name);
        }
    }
}

Output& Output::end_field(std::string_view description) {
    if (schemas_ != nullptr) {
        (description.empty() ? json_ : json_.key("description").string(description)).end_object();
    }
    return *this;
}

void Output::put(const Message& message) {
    put_text(message.in(viewer.language));
}

void Output::put(const uint256& amount) {
    put_text(money::format_amount(amount, viewer.decimals));
}

void Output::put(const BlankAmount& amount) {
    amount.value ? put(*amount.value) : put_text("");
}

void Output::put(const OneOf& text) {
    put_text(text.value);
    if (schemas_ != nullptr) {
        write_choices(json_, text.choices);
    }
}

void Output::put(const ForeignObject& object) {
    schemas_ == nullptr ? json_.raw(object.json) : json_.key("type").string("object");
}

void Output::put(const std::map<std::string, std::string>& texts) {
    if (schemas_ != nullptr) {
        json_.key("type").string("object").key("additionalProperties").raw(R"({"type":"string"})");
        return;
    }
    json_.begin_object();
    for (const auto& [name, value] : texts) {
        json_.key(name).string(value);
    }
    json_.end_object();
}

void Output::put_boolean(bool value) {
    schemas_ == nullptr ? json_.boolean(value) : json_.key("type").string("boolean");
}

void Output::put_number(uint64_t value) {
    schemas_ == nullptr ? json_.number(value)
                        : json_.key("type").string("integer").key("format").string("int64");
}

void Output::put_text(std::string_view text) {
    schemas_ == nullptr ? json_.string(text) : json_.key("type").string("string");
}

void Output::put_bytes(BytesView bytes) {
    schemas_ == nullptr ? json_.data(bytes) : json_.key("type").string("string");
}

void Output::put_object(const std::function<void()>& fill) {
    if (schemas_ == nullptr) {
        ++depth_;
        json_.begin_object();
        fill();
        json_.end_object();
        --depth_;
        return;
    }
    jsonrpc::Writer outer_json = std::exchange(json_, {});
    Definition outer = std::exchange(definition_, {});
    json_.begin_object().key("type").string("object").key("properties").begin_object();
    fill();
    json_.end_object().key("required").begin_array();
    for (const std::string_view name : definition_.required) {
        json_.string(name);
    }
    json_.end_array();
    end_field(definition_.description);
    const auto known = schemas_->emplace(definition_.name, json_.view()).first;
    ASSERT(!known->first.empty() && known->second == json_.view());  // A name has one meaning.
    field_type_ = known->first;
    json_ = std::move(outer_json);
    definition_ = std::move(outer);
    json_.key("$ref").string("#/components/schemas/" + field_type_);
}

void Output::put_array(size_t size, const std::function<void(size_t)>& put_item) {
    if (schemas_ != nullptr) {
        json_.key("type").string("array").key("items").begin_object();
        put_item(0);
        json_.end_object();
        return;
    }
    ++depth_;
    json_.begin_array();
    for (size_t i = 0; i < size; ++i) {
        put_item(i);
    }
    json_.end_array();
    --depth_;
}

void Output::put_nullable(bool has_value, const std::function<void()>& put_value) {
    if (schemas_ != nullptr) {
        json_.key("anyOf").begin_array().begin_object();
        put_value();
        json_.end_object().raw(R"({"type":"null"})").end_array();
    } else if (has_value) {
        put_value();
    } else {
        json_.null();
    }
}

net::HttpResponse Output::finish() {
    response_.body = json_.take();
    header("Cache-Control", "no-store");
    return std::move(response_);
}

void write_choices(jsonrpc::Writer& out, std::string_view choices) {
    out.key("enum").begin_array();
    for (const auto choice : std::views::split(choices, '|')) {
        out.string({choice.begin(), choice.end()});
    }
    out.end_array();
}

net::HttpResponse json(std::string body) {
    return {.body = std::move(body), .headers = {{"Cache-Control", "no-store"}}};
}

}  // namespace otento::api
